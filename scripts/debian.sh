# shellcheck shell=bash
# What the scripts share that make a machine for QEMU from Debian's packages. They source it, and name a scratch folder in $work.
# The host must be Debian, with fetched package lists. Nothing is installed on it.

# own_apt is apt-get with its own state, that of a system on which nothing is installed.
own_apt() {
  apt-get -qq -c "${work:?}/apt/no-hooks" -o APT::Architecture="$architecture" -o APT::Architectures="$architecture" -o APT::Install-Recommends=false \
    -o Dir::Etc::SourceList="$work/apt/sources.list" -o Dir::Etc::SourceParts=/dev/null -o Dir::Cache="$work/apt" \
    -o Dir::State="$work/apt" -o Dir::State::status=/dev/null -o Acquire::Languages=none -o Acquire::Retries=3 \
    -o APT::Sandbox::User="$(id -un)" "$@"
}

# fetch_lists ARCHITECTURE SUITE chooses where the other functions take packages from.
fetch_lists() {
  local mirror
  architecture=$1
  # shellcheck disable=SC2016 # apt expands it
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Origin: Debian' 'Label: Debian' | sed -n 1p)
  [[ $mirror ]] || { echo 'apt knows no mirror of Debian: on Debian, run apt-get update' >&2; return 1; }
  mkdir -p "$work"/apt/{lists,archives}/partial
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror $2 main" >"$work/apt/sources.list"
  printf '#clear APT::Update::%s;\n' Post-Invoke Post-Invoke-Success >"$work/apt/no-hooks" # they would change the host's caches
  own_apt --error-on=any update
}

with_dependencies() { own_apt --simulate install "$@" | awk '$1 == "Inst" { print $2 }'; }

# unpack FOLDER extracts the packages that its input names. Their scripts would take minutes under emulation, so it runs none.
unpack() {
  local debs deb names
  mapfile -t names
  debs=$(mktemp -d "$work/debs.XXXXXX")
  (cd "$debs" && own_apt download "${names[@]}")
  mkdir -p "$1"/usr/{bin,sbin,lib}
  ln -s usr/{bin,sbin,lib} "$1/"
  for deb in "$debs"/*.deb; do
    dpkg-deb --fsys-tarfile "$deb" | tar -xC "$1" --keep-directory-symlink --exclude=./usr/share/{doc,man,locale}
  done
}

# Linux with Go, Java and Python, and zoobreak installed for each. Its context is the clone. It has never been built on a Mac.
FROM golang:1.27-trixie
# Debian's Python and Maven are older than the tutorials need, so these come from their own images.
COPY --from=python:3.15-trixie /usr/local /usr/local
COPY --from=maven:3.10 /usr/share/maven /opt/maven
RUN apt-get update && apt-get install -y --no-install-recommends openjdk-25-jdk-headless libsqlite3-0 && rm -r /var/lib/apt/lists
RUN ldconfig && python3 -m venv /opt/venv
ENV PATH=/opt/venv/bin:/opt/maven/bin:$PATH
COPY . /opt/zoobreak
RUN pip install pytest kazoo /opt/zoobreak/cmd/zoobreak/packages/python
RUN mvn -B -q -f /opt/zoobreak/cmd/zoobreak/packages/java install -DskipTests

# Linux with Go, Java and Python, and zoobreak installed for each. Its context is the clone. It has never been built on a Mac.
FROM golang:1.27-trixie
RUN apt-get update && apt-get install -y --no-install-recommends openjdk-25-jdk-headless maven python3-venv && rm -r /var/lib/apt/lists
RUN python3 -m venv /opt/venv
ENV PATH=/opt/venv/bin:$PATH
COPY . /opt/zoobreak
RUN pip install pytest /opt/zoobreak/cmd/zoobreak/packages/python
RUN mvn -B -q -f /opt/zoobreak/cmd/zoobreak/packages/java install -DskipTests

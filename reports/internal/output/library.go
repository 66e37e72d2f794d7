package output

import (
	"regexp"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/logline"
)

var (
	// libraryLogger matches the name of a logger of Apache's client, Curator or kazoo, also where the package is abbreviated.
	libraryLogger = regexp.MustCompile(`\b(?:o(?:rg)?\.a(?:pache)?\.(?:z(?:ookeeper)?|c(?:urator)?)\.[\w.$]+|ClientCnxn\w*|kazoo\.(?:client|protocol|recipe|handlers)[\w.]*)`)
	// kazooMessage matches what kazoo prints if the program has not configured logging.
	kazooMessage = regexp.MustCompile(`^(Connection dropped: |Transition to CONNECTING|Session has expired|Cannot resolve |Failed connecting to Zookeeper|Connection time-out: |Connection closed: )`)
)

// OfClientLibrary reports whether a client library of ZooKeeper has printed an entry. A program's own line often quotes an
// exception of that library.
func (e *Entry) OfClientLibrary() bool {
	logger := libraryLogger.FindString(e.Line)
	isException := strings.Contains(logger, "Exception") || strings.Contains(logger, "Error")
	return logger != "" && !isException || kazooMessage.MatchString(e.Line)
}

// Message returns the first line without the time and the other fields of its logger.
func (e *Entry) Message() string { return logline.Message(e.Line) }

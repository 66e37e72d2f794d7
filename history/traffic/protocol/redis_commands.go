package protocol

import (
	"slices"
	"strconv"
	"strings"
)

// Redis's commands by their effect. Any other may write.
var (
	redisRoutine = strings.Fields(`ACL ASKING AUTH CLIENT CLUSTER COMMAND CONFIG ECHO HELLO INFO LASTSAVE LATENCY MEMORY MODULE MULTI
		PING PUBSUB QUIT READONLY READWRITE REPLCONF RESET ROLE SCRIPT SELECT SENTINEL SLOWLOG TIME`)
	redisControl = strings.Fields("DISCARD EXEC UNWATCH WAIT WAITAOF")
	redisReads   = strings.Fields(`BITCOUNT BITFIELD_RO BITPOS DBSIZE DUMP EVALSHA_RO EVAL_RO EXISTS EXPIRETIME FCALL_RO
		GEODIST GEOHASH GEOPOS GEORADIUSBYMEMBER_RO GEORADIUS_RO GEOSEARCH GET GETBIT GETRANGE
		HEXISTS HEXPIRETIME HGET HGETALL HKEYS HLEN HMGET HPEXPIRETIME HPTTL HRANDFIELD HSCAN HSTRLEN HTTL HVALS
		KEYS LCS LINDEX LLEN LOLWUT LPOS LRANGE MGET OBJECT PEXPIRETIME PFCOUNT PSUBSCRIBE PTTL RANDOMKEY
		SCAN SCARD SDIFF SINTER SINTERCARD SISMEMBER SMEMBERS SMISMEMBER SORT_RO SRANDMEMBER SSCAN SSUBSCRIBE STRLEN SUBSCRIBE
		SUBSTR SUNION TOUCH TTL TYPE VCARD VDIM VEMB VGETATTR VINFO VISMEMBER VLINKS VRANDMEMBER VSIM WATCH
		XINFO XLEN XPENDING XRANGE XREAD XREVRANGE ZCARD ZCOUNT ZDIFF ZINTER ZINTERCARD ZLEXCOUNT ZMSCORE ZRANDMEMBER
		ZRANGE ZRANGEBYLEX ZRANGEBYSCORE ZRANK ZREVRANGE ZREVRANGEBYLEX ZREVRANGEBYSCORE ZREVRANK ZSCAN ZSCORE ZUNION`)
	// redisReplacing are the writes that set Meaning.Replaces.
	redisReplacing = strings.Fields("DEL GETDEL GETSET LTRIM MSET PSETEX RENAME SET SETEX UNLINK XTRIM ZREMRANGEBYRANK ZREMRANGEBYSCORE")
	// moduleReads follow the name of a module, as in JSON.GET.
	moduleReads = strings.Fields(`AGGREGATE ARRINDEX ARRLEN CARD COUNT EXISTS GET INFO LIST MEXISTS MGET MRANGE MREVRANGE
		OBJKEYS OBJLEN RANGE REVRANGE SEARCH STRLEN TYPE`)
)

func redisMeaning(command string, args []string) Meaning {
	m := Meaning{Effect: Writes, Replaces: slices.Contains(redisReplacing, command)}
	_, ofModule, _ := strings.Cut(command, ".")
	switch {
	case slices.Contains(redisRoutine, command):
		return Meaning{Effect: Routine, Ping: command == "PING"}
	case slices.Contains(redisControl, command):
		return Meaning{Effect: Control}
	case slices.Contains(redisReads, command), slices.Contains(moduleReads, ofModule):
		m.Effect = Reads
	}
	for _, key := range redisKeys(command, args) {
		m.Objects = append(m.Objects, Object{Name: key})
	}
	return m
}

// redisKeys takes the first argument for the key of a command that it does not list.
func redisKeys(command string, args []string) (keys []string) {
	if len(args) == 0 {
		return nil
	}
	firstTwo := args[:min(2, len(args))]
	switch command {
	case "FLUSHALL", "FLUSHDB", "FUNCTION", "KEYS", "PSYNC", "REPLICAOF", "SCAN", "SLAVEOF", "SWAPDB":
		return nil
	case "DEL", "EXISTS", "MGET", "PFCOUNT", "PFMERGE", "SDIFF", "SDIFFSTORE", "SINTER", "SINTERSTORE", "SUNION", "SUNIONSTORE",
		"TOUCH", "UNLINK", "WATCH":
		return args
	case "BLPOP", "BRPOP", "BZPOPMAX", "BZPOPMIN", "JSON.MGET":
		return args[:len(args)-1]
	case "BLMOVE", "BRPOPLPUSH", "COPY", "GEOSEARCHSTORE", "LCS", "LMOVE", "RENAME", "RENAMENX", "RPOPLPUSH", "SMOVE", "ZRANGESTORE":
		return firstTwo
	case "OBJECT", "XGROUP", "XINFO":
		return firstTwo[1:]
	case "BITOP":
		return args[1:]
	case "LMPOP", "SINTERCARD", "ZDIFF", "ZINTER", "ZINTERCARD", "ZMPOP", "ZUNION":
		return countedKeys(args)
	case "BLMPOP", "BZMPOP", "EVAL", "EVALSHA", "EVALSHA_RO", "EVAL_RO", "FCALL", "FCALL_RO":
		return countedKeys(args[1:])
	case "ZDIFFSTORE", "ZINTERSTORE", "ZUNIONSTORE":
		return slices.Concat(args[:1], countedKeys(args[1:]))
	case "MSET", "MSETNX":
		for pair := range slices.Chunk(args, 2) {
			keys = append(keys, pair[0])
		}
		return keys
	case "XREAD", "XREADGROUP":
		keys = args[1+slices.IndexFunc(args, func(a string) bool { return strings.EqualFold(a, "STREAMS") }):]
		return keys[:len(keys)/2]
	}
	return args[:1]
}

// countedKeys returns the keys that follow their number.
func countedKeys(args []string) []string {
	if len(args) == 0 {
		return nil
	}
	n, _ := strconv.Atoi(args[0]) // a wrong count names no key
	return args[1:][:max(0, min(n, len(args)-1))]
}

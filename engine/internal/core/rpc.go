package core

// RPC kinds for raftstore.Host.Ask and Fetch. Nodes of different versions communicate during an
// upgrade, so numbers never change meaning and new fields are only appended.
const (
	RPCReport        = 1  // node status: Report
	RPCClusterChange = 2  // to the catalog leader: ClusterChange
	RPCGroupChange   = 3  // to a group's leader: groupChange
	RPCClock         = 10 // current time: milliseconds, 8 bytes
	RPCMemory        = 11 // whether a budget (8 bytes) fits; the response is memoryShortfall
	RPCGossip        = 12 // brute-force protection state
	RPCHistory       = 20 // Fetch: a shard's history after a record
	RPCWriteHistory  = 21 // Ask: write the history up to a record and report progress
	RPCSpoolRead     = 22 // Fetch: bytes of a file in the spool
	RPCSpoolStatus   = 23 // Ask: freshness of a spool file
	RPCSpoolCopy     = 24 // Ask: copy a spool file
	RPCSpoolDelete   = 25 // Ask: remove an upload
	RPCExport        = 26 // Ask: the pieces of an export
	RPCExportPart    = 27 // Fetch: bytes of a piece of an export
	RPCApplied       = 28 // Ask: a shard's applied index
	RPCViews         = 29 // Fetch: a checkpoint of the views
	RPCSegmentIndex  = 30 // Fetch: the index of the archive segment after a record
	RPCSegmentFile   = 31 // Fetch: the file of an archive segment
	RPCRecords       = 32 // Ask: a few archived records
	RPCDeclines      = 40 // Ask: recent declines, in JSON
	RPCDeclineCounts = 41 // Ask: decline counts, in JSON
	RPCLatency       = 42 // Ask: redemption latency, in JSON
	RPCMarkDigest    = 60 // index of the entry at which all nodes compute a group's digest
	RPCDigest        = 61 // the digest at that index

	RPCBacktestStat = 70 // Ask: whether a backtest's file exists
	RPCBacktestRead = 71 // Fetch: that file
)

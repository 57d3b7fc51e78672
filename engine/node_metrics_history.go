package engine

import (
	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
)

// historyDescs are the sizes of a shard's journal in memory and in the history.
type historyDescs struct {
	archived, early, permanent, journal, segments, records, disk, memory *prometheus.Desc

	remote, missing, failing, cause *prometheus.Desc
}

func describeHistory(desc func(subsystem, name, help string, labels ...string) *prometheus.Desc) historyDescs {
	return historyDescs{
		archived:  desc("shard", "sealed_seq", "Sequence number of the newest archived journal record.", "shard"),
		early:     desc("shard", "early_archived_seq", "Sequence number of the newest journal record archived under memory pressure.", "shard"),
		permanent: desc("shard", "permanent_bytes", "Bytes of the memory budget that archiving cannot free: codes, customers, counters and reservations.", "shard"),
		journal:   desc("shard", "journal_bytes", "Bytes of the journal records in memory.", "shard"),
		segments:  desc("history", "segments", "Segments of the history.", "shard"),
		records:   desc("history", "records", "Records in the history.", "shard"),
		disk:      desc("history", "bytes", "Bytes of the history on disk.", "shard"),
		memory:    desc("history", "memory_bytes", "Bytes of memory for the filters and indexes of the history.", "shard"),

		remote:  desc("history", "remote_bytes", "Bytes of the history that are not on this node's disk.", "shard"),
		missing: desc("history", "missing_bytes", "Bytes of the history that this node still has to copy from a peer or a backup."),
		failing: desc("history", "remote_failing", "1 while reads, copies or uploads of remote history segments are failing on this node."),
		cause:   desc("history", "remote_failure_info", "Info about the failure of remote history segments: 1 for its cause, or 0 with an empty one.", "cause"),
	}
}

func (d *historyDescs) describe(ch chan<- *prometheus.Desc) {
	for _, desc := range []*prometheus.Desc{d.archived, d.early, d.permanent, d.journal, d.segments, d.records, d.disk, d.memory, d.remote, d.missing, d.failing, d.cause} {
		ch <- desc
	}
}

func (d *historyDescs) collect(gauge gaugeFunc, g *core.ShardGroup, shard string) {
	archived, _ := g.State.Archived()
	_, bytes := g.State.Archivable(0)
	s := g.History.Stats()
	gauge(d.archived, float64(archived), shard)
	early, _ := g.State.EarlyArchive()
	gauge(d.early, float64(early), shard)
	gauge(d.permanent, float64(g.State.Pressure().Permanent), shard)
	gauge(d.journal, float64(bytes), shard)
	gauge(d.segments, float64(s.Segments), shard)
	gauge(d.records, float64(s.Records), shard)
	gauge(d.disk, float64(s.Bytes), shard)
	gauge(d.memory, float64(s.Memory), shard)
	gauge(d.remote, float64(s.RemoteBytes), shard)
}

func (d *historyDescs) collectRemote(gauge gaugeFunc, status opsapi.ArchiveStatus) {
	failing := 0.0
	if status.Error != "" {
		failing = 1
	}

	gauge(d.missing, float64(status.MissingBytes))
	gauge(d.failing, failing)
	gauge(d.cause, failing, status.Cause)
}

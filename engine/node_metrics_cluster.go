package engine

import (
	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/raftstore"
)

// clusterDescs describes the cluster metrics; a standalone node is a cluster of one. Followers omit
// leader-only series so that they do not look faulty.
type clusterDescs struct {
	leaders, elections, members, spare, silent, behind, age, clock, connections, certificate *prometheus.Desc
}

func describeCluster(desc func(subsystem, name, help string, labels ...string) *prometheus.Desc) clusterDescs {
	return clusterDescs{
		leaders: desc("raftstore", "leaders", "Leaders on this node: 1 if it leads the Raft group, otherwise 0.", "cluster", "group"),
		elections: desc("raftstore", "elections_total",
			"Elections since the Raft group was created (its term).", "cluster", "group"),
		members: desc("raftstore", "members", "Members of the Raft group: voters and non-voting learners.", "group", "role"),
		spare: desc("raftstore", "spare_voters",
			"Voters that can fail before quorum is lost; negative without quorum. Reported by the leader.", "group"),
		silent: desc("raftstore", "member_silent_seconds", "Seconds since a member last responded. Reported by the leader.", "group", "member"),
		behind: desc("raftstore", "member_behind_entries", "Entries of the log that a member has not acknowledged. Reported by the leader.", "group", "member"),
		age: desc("raftstore", "replica_age_seconds",
			"Seconds by which this node's data may lag the leader: 0 on the leader, -1 until it has caught up.", "group"),
		clock: desc("engine", "clock_time_seconds",
			"Time on this node's clock in Unix seconds, for detecting clock skew.", "cluster"),
		connections: desc("raftstore", "connections", "Connections to other nodes."),
		certificate: desc("raftstore", "certificate_end_time_seconds",
			"Time at which this node's cluster certificate expires, in Unix seconds; 0 without one."),
	}
}

func (d *clusterDescs) describe(ch chan<- *prometheus.Desc) {
	for _, desc := range []*prometheus.Desc{d.leaders, d.elections, d.members, d.spare, d.silent, d.behind, d.age, d.clock, d.connections, d.certificate} {
		ch <- desc
	}
}

func (d *clusterDescs) collect(ch chan<- prometheus.Metric, gauge gaugeFunc, nodes *node.Nodes, host *raftstore.HostStatus, now int64) {
	connections, ends := nodes.Connections()
	gauge(d.connections, float64(connections))
	gauge(d.certificate, float64(ends))
	gauge(d.clock, float64(now)/1000, host.ClusterID)
	for i := range host.Groups {
		g := &host.Groups[i]
		ch <- prometheus.MustNewConstMetric(d.elections, prometheus.CounterValue, float64(g.Term), host.ClusterID, g.Name)
		age := -1.0
		if g.AgeKnown {
			age = g.Age.Seconds()
		}
		gauge(d.age, age, g.Name)
		roles := map[bool]float64{}
		for _, m := range g.Members {
			roles[m.Voter]++
		}
		gauge(d.members, roles[true], g.Name, "voter")
		gauge(d.members, roles[false], g.Name, "learner")
		if !g.Ready {
			gauge(d.leaders, 0, host.ClusterID, g.Name)
			continue
		}
		gauge(d.leaders, 1, host.ClusterID, g.Name)
		gauge(d.spare, float64(g.SpareVoters()), g.Name)
		for _, m := range g.Members {
			gauge(d.silent, m.Silent.Seconds(), g.Name, m.Node)
			gauge(d.behind, float64(m.Behind), g.Name, m.Node)
		}
	}
}

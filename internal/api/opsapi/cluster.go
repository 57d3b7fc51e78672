package opsapi

import (
	"time"
)

// ClusterStatus describes all nodes and groups.
type ClusterStatus struct {
	ClusterID string         `json:"cluster_id"`
	Nodes     []ClusterNode  `json:"nodes"`
	Groups    []ClusterGroup `json:"groups"`
	// Waiting lists nodes whose join requests were rejected.
	Waiting []WaitingNode `json:"waiting,omitempty"`
	// Copies lists transfers to new or lagging nodes. CopyRateBytes is each sender's limit per
	// second.
	Copies        []ClusterCopy `json:"copies,omitempty"`
	CopyRateBytes int64         `json:"copy_rate_bytes,omitempty"`
}

// ClusterCopy describes a snapshot or history transfer.
type ClusterCopy struct {
	From      string `json:"from"`
	To        string `json:"to"`
	What      string `json:"what"`
	SentBytes int64  `json:"sent_bytes"`
	Bytes     int64  `json:"bytes,omitempty"` // total, if known
}

// The states of a node in its cluster.
const (
	// NodeJoining means that the node is not yet a voter in every group.
	NodeJoining = "joining"
	NodeMember  = "member"
	// NodeNoVote means that the node is a non-voting member. See ClusterNode.NoVote.
	NodeNoVote = "no_vote"
	// NodeDraining means that a node being drained still leads a group.
	NodeDraining = "draining"
	// NodeDrained means that the node votes, but neither leads nor serves requests.
	NodeDrained = "drained"
	NodeLeaving = "leaving"
)

// ClusterNode describes a node. The fields after Reached are self-reported and valid only if it
// is true.
type ClusterNode struct {
	Name    string `json:"name"`
	ID      string `json:"id"`
	Address string `json:"address,omitempty"`
	State   string `json:"state"`
	// Replaces names the node to remove once this one is a member.
	Replaces string `json:"replaces,omitempty"`
	// Trouble explains a stuck membership change or a skewed clock.
	Trouble string `json:"trouble,omitempty"`
	// NoVote explains why the node is intentionally non-voting.
	NoVote string `json:"no_vote,omitempty"`

	Reached       bool     `json:"reached"`
	Version       string   `json:"version,omitempty"`
	Supports      uint32   `json:"supported_version,omitempty"` // highest supported active version
	Ready         bool     `json:"ready"`
	Reasons       []string `json:"reasons,omitempty"`
	DiskFreeBytes uint64   `json:"disk_free_bytes,omitempty"`
	// DiskLow means that free space is below the node's --disk-low, so it does not count toward
	// write availability.
	DiskLow bool `json:"disk_low,omitempty"`
	// Refuses explains why writes are rejected for lack of disk or memory, or is empty.
	Refuses string `json:"refuses,omitempty"`
	// CertificateEnds is the cluster certificate's expiry.
	CertificateEnds *time.Time `json:"certificate_ends,omitempty"`
	// BackupFails means that the node's last backup write or verification failed.
	BackupFails bool `json:"backup_fails,omitempty"`
	// MissingBytes is the part of the archive that the node still has to copy.
	MissingBytes int64 `json:"archive_missing_bytes,omitempty"`
}

// ClusterGroup is a replicated group: the catalog or a shard.
type ClusterGroup struct {
	Name          string         `json:"name"`
	Leader        string         `json:"leader,omitempty"` // node name; empty if none
	ActiveVersion uint32         `json:"active_version"`
	Members       []GroupReplica `json:"members"`
	// Compared is the latest replica comparison, or nil.
	Compared *ReplicasCompared `json:"compared,omitempty"`
}

// ReplicasCompared is the result of a replica consistency check.
type ReplicasCompared struct {
	At    time.Time `json:"at"`
	Equal bool      `json:"equal"`
	// Differ lists nodes that differ from the majority, and NotCompared those that did not respond.
	Differ      []string `json:"differ,omitempty"`
	NotCompared []string `json:"not_compared,omitempty"`
}

// GroupReplica describes one node's replica of a group.
type GroupReplica struct {
	Node  string `json:"node"`
	Voter bool   `json:"voter"`
	// Current means reachable and caught up. Only current voters count toward availability.
	Current bool   `json:"current"`
	Behind  uint64 `json:"behind"` // entries of the log
}

// WaitingNode is a node whose join request was rejected.
type WaitingNode struct {
	Name    string `json:"name"`
	ID      string `json:"id"`
	Address string `json:"address,omitempty"`
	Why     string `json:"why"`
}

// ClusterChange is an operator's request to ChangeCluster.
type ClusterChange struct {
	// Do is one of the constants below.
	Do string `json:"do"`
	// Node names the target node, and New its replacement.
	Node string `json:"node,omitempty"`
	New  string `json:"new,omitempty"`
	// Bytes is the new memory budget or transfer rate.
	Bytes int64 `json:"bytes,omitempty"`
}

// Values of ClusterChange.Do.
const (
	// ClusterDrain stops Node from leading groups and serving requests.
	ClusterDrain = "drain"
	// ClusterJoin returns a drained Node to service.
	ClusterJoin = "join"
	// ClusterRemove removes Node from the cluster.
	ClusterRemove = "remove"
	// ClusterReplace adds New and then removes Node.
	ClusterReplace = "replace"
	// ClusterTransfer makes Node the leader of every group.
	ClusterTransfer = "transfer"
	// ClusterBudget sets every node's memory budget to Bytes.
	ClusterBudget = "memory-budget"
	// ClusterCopyRate limits each node's transfers to Bytes per second.
	ClusterCopyRate = "copy-rate"
	// ClusterFinalize activates the newest formats that all nodes support.
	ClusterFinalize = "finalize"
)

package node

import (
	"time"
)

// ClusterStatus is what an operator sees of all nodes together.
type ClusterStatus struct {
	ClusterID string         `json:"cluster_id"`
	Nodes     []ClusterNode  `json:"nodes"`
	Groups    []ClusterGroup `json:"groups"`
	// Waiting are nodes that want to join and cannot.
	Waiting []WaitingNode `json:"waiting,omitempty"`
	// Copies are on their way to nodes that are new or were away. Each node sends at most so many
	// bytes a second of them.
	Copies        []ClusterCopy `json:"copies,omitempty"`
	CopyRateBytes int64         `json:"copy_rate_bytes,omitempty"`
}

// ClusterCopy is a snapshot, or a part of the history.
type ClusterCopy struct {
	From      string `json:"from"`
	To        string `json:"to"`
	What      string `json:"what"`
	SentBytes int64  `json:"sent_bytes"`
	Bytes     int64  `json:"bytes,omitempty"` // in all, where that is known
}

// The states of a node in its cluster.
const (
	NodeJoining  = "joining" // it does not vote in every group yet
	NodeMember   = "member"
	NodeNoVote   = "no_vote"  // it has its place, and is to have no vote: see ClusterNode.NoVote
	NodeDraining = "draining" // it still leads something
	NodeDrained  = "drained"  // it votes, leads nothing, and takes no requests
	NodeLeaving  = "leaving"
)

// ClusterNode is one node. What stands below Reached is its own word, if that is true.
type ClusterNode struct {
	Name    string `json:"name"`
	ID      string `json:"id"`
	Address string `json:"address,omitempty"`
	State   string `json:"state"`
	// Replaces is the name of the node that leaves as soon as this one is a member.
	Replaces string `json:"replaces,omitempty"`
	// Trouble is why it does not get further.
	Trouble string `json:"trouble,omitempty"`
	// NoVote is why it gets everything and has no vote. That is no fault.
	NoVote string `json:"no_vote,omitempty"`

	Reached       bool     `json:"reached"`
	Version       string   `json:"version,omitempty"`
	Supports      uint32   `json:"supported_version,omitempty"` // the newest active version that it follows
	Ready         bool     `json:"ready"`
	Reasons       []string `json:"reasons,omitempty"`
	DiskFreeBytes uint64   `json:"disk_free_bytes,omitempty"`
	// DiskLow: its disk is nearly full, by its own --disk-low. It does not count among the nodes that keep the cluster going.
	DiskLow bool `json:"disk_low,omitempty"`
	// Refuses says why it refuses changes for want of room, redemptions among them; "" while it does not.
	Refuses string `json:"refuses,omitempty"`
	// CertificateEnds is when other nodes no longer let it in.
	CertificateEnds *time.Time `json:"certificate_ends,omitempty"`
	// BackupFails: it keeps the backup, and its last attempt or the last check has failed.
	BackupFails bool `json:"backup_fails,omitempty"`
}

// ClusterGroup is a replicated group: the catalog or a shard.
type ClusterGroup struct {
	Name          string         `json:"name"`
	Leader        string         `json:"leader,omitempty"` // its name; empty while there is none
	ActiveVersion uint32         `json:"active_version"`
	Members       []GroupReplica `json:"members"`
	// Compared is what the newest comparison of the replicas has shown; nil before the first.
	Compared *ReplicasCompared `json:"compared,omitempty"`
}

// ReplicasCompared says whether the nodes hold the same.
type ReplicasCompared struct {
	At    time.Time `json:"at"`
	Equal bool      `json:"equal"`
	// Differ are the nodes that hold something else than most, and NotCompared those that did not answer.
	Differ      []string `json:"differ,omitempty"`
	NotCompared []string `json:"not_compared,omitempty"`
}

// GroupReplica is what one node has of a group.
type GroupReplica struct {
	Node  string `json:"node"`
	Voter bool   `json:"voter"`
	// Current: it answers, and has all but the newest entries. Only such voters keep the group going.
	Current bool   `json:"current"`
	Behind  uint64 `json:"behind"` // entries of the log
}

// WaitingNode is one that was refused.
type WaitingNode struct {
	Name    string `json:"name"`
	ID      string `json:"id"`
	Address string `json:"address,omitempty"`
	Why     string `json:"why"`
}

// ClusterChange is what an operator wants of the cluster.
type ClusterChange struct {
	// Do is one of the constants below.
	Do string `json:"do"`
	// Node is the name of the node that it is about, New that of the one that takes its place.
	Node string `json:"node,omitempty"`
	New  string `json:"new,omitempty"`
	// Bytes is the new memory budget, or the new rate of copies.
	Bytes int64 `json:"bytes,omitempty"`
}

// Changes of a cluster.
const (
	ClusterDrain    = "drain"         // Node leads nothing any more, and takes no requests
	ClusterJoin     = "join"          // Node does again
	ClusterRemove   = "remove"        // Node is no member any more
	ClusterReplace  = "replace"       // New becomes a member, and then Node is none
	ClusterTransfer = "transfer"      // Node leads every group
	ClusterBudget   = "memory-budget" // the records may take Bytes on every node
	ClusterCopyRate = "copy-rate"     // each node sends at most Bytes a second of copies
	ClusterFinalize = "finalize"      // the newest formats that all nodes know are used from now on
)

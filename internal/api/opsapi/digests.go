package opsapi

// GroupDigests compares a group's state across nodes.
type GroupDigests struct {
	Group string `json:"group"`
	Index uint64 `json:"index"` // of the entry at which they were compared
	// Equal is true if at least one node responded and all digests match.
	Equal bool `json:"equal"`
	// NotCompared lists the nodes that did not respond.
	NotCompared []string     `json:"not_compared,omitempty"`
	Nodes       []NodeDigest `json:"nodes"`
}

// NodeDigest is one node's state checksum.
type NodeDigest struct {
	Node   string `json:"node"`
	Digest string `json:"digest,omitempty"`
	Error  string `json:"error,omitempty"` // why there is none
}

// Package network transports frames between cluster nodes. It identifies the sender and leaves
// their meaning to raftstore. internal/dev/faultnet is an in-memory implementation with fault
// injection.
//
// # Invariants
//
//   - N1 A delivered frame has a valid checksum and comes from the reported node. The handshake
//     names the node, and with TLS its certificate authenticates the name.
//   - N2 A node from another cluster, or without a common protocol version, is rejected, and both
//     sides see the reason.
//   - N3 Two nodes share one connection for all groups. Snapshots use their own, so they delay
//     neither heartbeats nor votes.
//   - N4 Send never blocks: a full queue or an unreachable node is an error. An accepted frame may
//     be lost, with or without a call to Receiver.Lost.
//   - N5 Without TLS only loopback addresses are used, unless TCPConfig.Insecure is set.
package network

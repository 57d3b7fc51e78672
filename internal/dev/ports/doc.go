// Package ports reserves loopback TCP ports for servers that need their address before they start, or
// keep it across restarts.
//
// The ports are below the ephemeral range, so no outgoing connection takes them. A UDP socket on each
// is the lock that excludes other reservations, including those of other processes. The connectors'
// tests use the same range and lock.
package ports

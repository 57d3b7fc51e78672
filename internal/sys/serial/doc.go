// Package serial measures the goroutines through which every write passes. More cores or nodes cannot
// share their work, so the busiest one limits the throughput of a cluster.
package serial

// Package workerpool reuses goroutines for short jobs, avoiding stack growth that costs 3% of server CPU
// time. Jobs always start immediately; only the number of idle workers is bounded.
package workerpool

// Package pace spreads background work over time. A task that takes a whole core for a second makes
// checkouts queue on a small machine, whereas a quarter of a core for four seconds does not.
package pace

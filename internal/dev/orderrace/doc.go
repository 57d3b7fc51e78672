// Package orderrace is a test workload. It sends concurrent changes, returns, rollbacks and
// cancellations for one order, and checks that the responses and the gift card's balance are
// linearizable (P1).
package orderrace

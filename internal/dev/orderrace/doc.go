// Package orderrace is a test workload. It sends concurrent changes, returns, rollbacks and
// cancellations for one order, and checks that the responses and the gift card's balance are
// linearizable (P1). RunSale races several orders for the same limits (P2).
package orderrace

// Package orderstate rebuilds an order from its journal records: lines, payments, returns and sold
// gift cards. It also composes the next state of an order, which packages redemption and orders
// commit.
package orderstate

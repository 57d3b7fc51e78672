// Package orders creates, updates and cancels orders, and reverses redemptions through returns and
// rollbacks. A change that prices an order again is in package redemption.
package orders

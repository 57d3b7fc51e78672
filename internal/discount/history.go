package discount

// Past is a customer's order history. It excludes rolled-back redemptions, cancelled orders and the
// current order.
type Past struct {
	// Nobody reports that the customer is unidentifiable. The other fields are then meaningless.
	Nobody bool
	// Orders is 0 for a first order.
	Orders      int64
	Spent       int64 // order total, in minor units
	Redemptions int64 // of codes and promotions
}

package shopload

// Source supplies the carts of a shop whose offers are created elsewhere. It is safe for concurrent use.
type Source interface {
	// AppendCart appends the JSON members customer and order, in that order. They depend only on v.
	AppendCart(dst []byte, v *Visit) []byte
	// String describes the shop.
	String() string
}

// FromSource returns a shop that requests automatic promotions for a source's carts. The names of its
// tiers must start with prefix + "promotion-". Only the server can price such a cart, so the shop
// does not support Total or MatchesPerCart.
func FromSource(prefix string, source Source) *Shop {
	return &Shop{prefix: prefix, source: source}
}

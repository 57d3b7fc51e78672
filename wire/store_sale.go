package wire

// DecodeSale decodes the body of POST /v1/till/promotions, in which redeemables are optional.
func (r *RedeemRequest) DecodeSale(body []byte) error { return r.decodeBody(body) }

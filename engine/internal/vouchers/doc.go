// Package vouchers creates, imports, updates and deletes codes, and manages the balances and PINs
// of gift cards and loyalty cards.
package vouchers

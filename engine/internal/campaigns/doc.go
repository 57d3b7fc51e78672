// Package campaigns manages the catalog: campaigns, promotions, validation rules, products,
// collections, categories and stores. It also decides which catalog changes need approval.
//
//   - O4 A caller without the balances permission cannot grant value indirectly either.
package campaigns

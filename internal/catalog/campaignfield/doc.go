// Package campaignfield is the table of campaign fields and their policies: which changes affect
// redemptions, outdate a backtest, need approval or the right to grant money, and conflict with an
// import. A test fails if catalog.Campaign has a field without a row.
//
// The catalog uses the table too, so rows name their fields and read them by reflection. Nothing here
// runs during a redemption.
package campaignfield

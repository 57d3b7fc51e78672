// Package loyalty lets orders, events and referrals earn points and rewards, and has points wait and end.
//
//   - L1 What an order has earned follows the order, through returns and when it is placed again, and does not
//     depend on when the worker comes by: earnings.go.
//   - L2 A reward is given once for the points that were paid for it, or the points go back: reward_give.go.
//   - L3 A referral is rewarded once, and a customer has one referrer: referral_reward.go.
//   - L4 Reversing points or a reward that was spent leaves a debt, which later credits repay: debt.go.
//
// The leader does most of it behind the redemption, which does not wait. It stands on offers and handout. Points are
// spent where money of a gift card is: in offers. Which of them are spent first: shard/table_lots.go.
//
// # Files
//
// Points of orders and events:
//
//	programs.go             loyalty programs and their members, which are campaigns and cards
//	earning_rule.go         for what a program gives points
//	earnings_worker.go      finds the orders and events that changed, and has each settled
//	earnings.go             settles an order: what it has earned now, and what goes back after a return
//	earning_points.go       how many points an order earns
//	earning_event.go        how many points an event earns
//	earning_estimate.go     how many points an order would earn
//	join.go                 gives a card to who earns points and has none (auto_join)
//	earnings_again.go       an order that is placed or paid again
//	earnings_write.go       writes the entries in the ledgers of cards
//	pending_points.go       points that come later: how many days they wait, and who lets them come at once
//	ledger_points_ended.go  only writes in the ledger that points have ended. When they end: offers/points_end.go
//
// Rewards and referrals:
//
//	reward.go               rewards, and what they cost in points
//	reward_coin.go          rewards that let points pay, and what a point is worth
//	tier.go                 the tiers of a program; tier_benefits.go what their members earn and pay
//	reward_give.go          gives a reward for points, or the points back
//	reward_wallet.go        which ones a member sees on her page
//	referrals.go            finds referrals that succeeded
//	referral_reward.go      what referrer and referee get, and when it is taken back
//	referral_holders.go     who has brought whom
//	referral_event.go       which event makes a referral succeed
//	loyalty.go              the type Loyalty; work.go what the leader does
package loyalty

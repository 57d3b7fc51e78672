// Package loyalty implements points, tiers, rewards and referrals. The leader does most of the work
// asynchronously, after the redemption. Package redemption spends points like gift card
// credits.
//
//   - L1 An order's points track the order through returns and reordering, regardless of when the
//     worker runs.
//   - L2 A purchased reward is issued once, or its points are refunded.
//   - L3 A referral is rewarded once, and a customer has one referrer.
//   - L4 Reversing points or a reward that was spent leaves a debt, which later credits repay.
package loyalty

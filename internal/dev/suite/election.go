package suite

import "time"

// ElectionTimeout is the Raft heartbeat timeout for test clusters. It outlasts the scheduling delays
// of an overloaded machine, so leadership moves only when a test moves it. Tests rarely wait for it,
// because nodes campaign at once when they start together or see their leader exit.
const ElectionTimeout = 5 * time.Second

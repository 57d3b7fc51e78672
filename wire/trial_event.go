package wire

// TestEventSend is the body of POST /v1/events/test, which tests event delivery. Scrip extension.
type TestEventSend struct {
	Type string `json:"type" max:"100"`
	// Receiver is a webhook or queue ID, or TestEventToAll. By default only streams get the event,
	// since production receivers may not expect tests.
	Receiver string `json:"receiver,omitempty" max:"100"`
}

// TestEventToAll selects all webhooks and queues subscribed to the type.
const TestEventToAll = "all"

// TestEventSent is the result of sending a test event. Scrip extension.
type TestEventSent struct {
	Event     Event              `json:"event"`
	Receivers []TestEventArrival `json:"receivers"`
	// Listeners counts the streams on this node that received it, such as scrip webhook listen.
	Listeners int64  `json:"listeners"`
	Object    string `json:"object"` // test_event
}

// TestEventArrival is the delivery result for one receiver.
type TestEventArrival struct {
	ID      string `json:"id"`
	Object  string `json:"object"` // webhook or sink
	Address string `json:"address"`
	// Status is the webhook's HTTP status, or 0 without a response. Error describes a failure.
	Status int64  `json:"status,omitempty"`
	Error  string `json:"error,omitempty"`
	Millis int64  `json:"duration_ms"`
}

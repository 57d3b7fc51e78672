package main

import (
	"time"

	"github.com/scrip-engine/scrip/internal/delivery/eventtypes"
	"github.com/scrip-engine/scrip/internal/delivery/queues"
	"github.com/scrip-engine/scrip/wire"
)

type object map[string]any

type transport struct {
	name    string
	server  object // nil for webhooks
	channel object
}

// transports returns the transports that docs/guides/webhooks.md describes.
func transports() []transport {
	kind := object{"description": "The event type.", "enum": wire.EventTypes()}
	subject := object{"description": "The sink's subject setting.", "default": queues.DefaultSubject}
	return []transport{
		{"webhooks", nil, object{
			"address":     nil,
			"title":       "Webhooks",
			"description": "Events are posted to each webhook's target_url. Respond with a 2xx status within 20 seconds.",
		}},
		{"nats", object{"host": "queue.internal:4222", "protocol": "nats", "description": "NATS JetStream"}, object{
			"address":     "{subject}.{type}",
			"title":       "NATS JetStream",
			"description": "The Nats-Msg-Id header is the event ID, followed by @SUBJECT if another sink has published the event to the same stream.",
			"parameters":  object{"subject": subject, "type": kind},
		}},
		{"rabbitmq", object{"host": "queue.internal:5672", "protocol": "amqp", "protocolVersion": "0.9.1", "description": "RabbitMQ"}, object{
			"address":     "{type}",
			"title":       "RabbitMQ",
			"description": "The routing key and the type property contain the event type, and message_id the event ID. The exchange is the sink's subject.",
			"parameters":  object{"type": kind},
			"bindings": object{"amqp": object{"is": "routingKey", "bindingVersion": "0.3.0",
				"exchange": object{"name": queues.DefaultSubject, "type": "topic", "durable": true, "autoDelete": false}}},
		}},
		{"kafka", object{"host": "queue.internal:9092", "protocol": "kafka", "description": "Kafka"}, object{
			"address":     "{subject}",
			"title":       "Kafka",
			"description": "The type and id headers contain the event type and ID.",
			"parameters":  object{"subject": subject},
		}},
	}
}

func asyncAPI() object {
	messages, channels, operations, servers := object{}, object{}, object{}, object{}
	for _, t := range eventtypes.All() {
		example := eventtypes.Test(&t, "proj_example", time.Date(2026, time.November, 27, 10, 0, 0, 0, time.UTC))
		example.ID = "ev_test_example" // keep the output deterministic
		messages[t.Name] = object{
			"name":     t.Name,
			"summary":  sentence(t.When),
			"payload":  object{"$ref": "./" + schemaFile + "#/$defs/" + t.Name},
			"bindings": object{"$ref": "#/components/messageBindings/event"},
			"examples": []any{object{"payload": example}},
		}
	}
	for _, w := range transports() {
		refs, sent := object{}, []any{}
		for _, name := range wire.EventTypes() {
			refs[name] = object{"$ref": "#/components/messages/" + name}
			sent = append(sent, object{"$ref": "#/channels/" + w.name + "/messages/" + name})
		}
		w.channel["messages"] = refs
		if w.server != nil {
			servers[w.name] = w.server
			w.channel["servers"] = []any{object{"$ref": "#/servers/" + w.name}}
		}
		channels[w.name] = w.channel
		operations["send-to-"+w.name] = object{"action": "send", "channel": object{"$ref": "#/channels/" + w.name}, "messages": sent}
	}
	return object{
		"asyncapi": "3.0.0",
		"info": object{
			"title":       "Scrip events",
			"version":     "1.7.0-next",
			"description": "Events that Scrip sends to webhooks and queues. Delivery is at least once, so deduplicate by id. Events with \"test\": true are samples; do not act on them.",
			"license":     object{"name": "Apache-2.0", "url": "https://www.apache.org/licenses/LICENSE-2.0"},
		},
		"defaultContentType": "application/json",
		"servers":            servers,
		"channels":           channels,
		"operations":         operations,
		"components": object{"messages": messages, "messageBindings": object{"event": object{
			"http": object{"bindingVersion": "0.3.0", "headers": webhookHeaders()},
			"kafka": object{"bindingVersion": "0.5.0",
				"key": object{"type": "string", "description": "The voucher ID, or else the order, customer or campaign ID. Events with the same key are ordered."}},
		}}},
	}
}

func webhookHeaders() object {
	text := func(description string) object { return object{"type": "string", "description": description} }
	return object{"type": "object", "properties": object{
		"Webhook-Id":             text("The event ID."),
		"Webhook-Timestamp":      text("The delivery time, in Unix seconds."),
		"Webhook-Signature":      text("One or more space-separated Standard Webhooks signatures."),
		"X-Voucherify-Signature": text("The hex-encoded HMAC-SHA256 of the body."),
	}}
}

package main

import (
	"time"

	"github.com/scrip-engine/scrip/internal/eventtypes"
	"github.com/scrip-engine/scrip/sinks"
	"github.com/scrip-engine/scrip/wire"
)

type object map[string]any

// way is one of those on which events leave.
type way struct {
	name    string
	server  object // nil: the shop's own address
	channel object
}

// ways are in docs/guides/webhooks.md and docs/guides/webhooks.md, too.
func ways() []way {
	kind := object{"description": "The type of the event.", "enum": wire.EventTypes()}
	subject := object{"description": "The field subject of the queue.", "default": sinks.DefaultSubject}
	return []way{
		{"webhooks", nil, object{
			"address":     nil,
			"title":       "Webhooks",
			"description": "POST to the target_url of each webhook. Answer with 2xx within 20 seconds.",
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
			"description": "The routing key and the property type have the type of the event, message_id its id. The exchange is the field subject of the queue.",
			"parameters":  object{"type": kind},
			"bindings": object{"amqp": object{"is": "routingKey", "bindingVersion": "0.3.0",
				"exchange": object{"name": sinks.DefaultSubject, "type": "topic", "durable": true, "autoDelete": false}}},
		}},
		{"kafka", object{"host": "queue.internal:9092", "protocol": "kafka", "description": "Kafka"}, object{
			"address":     "{subject}",
			"title":       "Kafka",
			"description": "The headers type and id have those of the event.",
			"parameters":  object{"subject": subject},
		}},
	}
}

func asyncAPI() object {
	messages, channels, operations, servers := object{}, object{}, object{}, object{}
	for _, t := range eventtypes.All() {
		example := eventtypes.Test(&t, "proj_example", time.Date(2026, time.November, 27, 10, 0, 0, 0, time.UTC))
		example.ID = "ev_test_example" // else the file is another one each time
		messages[t.Name] = object{
			"name":     t.Name,
			"summary":  sentence(t.When),
			"payload":  object{"$ref": "./" + schemaFile + "#/$defs/" + t.Name},
			"bindings": object{"$ref": "#/components/messageBindings/event"},
			"examples": []any{object{"payload": example}},
		}
	}
	for _, w := range ways() {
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
			"title":       "Events of Scrip",
			"version":     "1.0.0",
			"description": "Events that Scrip sends to webhooks and queues. An event can come twice: ignore an id that you have seen. With \"test\": true it is a trial: book nothing.",
			"license":     object{"name": "Apache-2.0", "url": "https://www.apache.org/licenses/LICENSE-2.0"},
		},
		"defaultContentType": "application/json",
		"servers":            servers,
		"channels":           channels,
		"operations":         operations,
		"components": object{"messages": messages, "messageBindings": object{"event": object{
			"http": object{"bindingVersion": "0.3.0", "headers": headers()},
			"kafka": object{"bindingVersion": "0.5.0",
				"key": object{"type": "string", "description": "The id of the code, or else of the order, customer or campaign: its events keep their order."}},
		}}},
	}
}

// headers are those of a webhook.
func headers() object {
	text := func(said string) object { return object{"type": "string", "description": said} }
	return object{"type": "object", "properties": object{
		"Webhook-Id":             text("The id of the event."),
		"Webhook-Timestamp":      text("When it was sent, in seconds since 1970."),
		"Webhook-Signature":      text("One signature or more by Standard Webhooks, with blanks between them."),
		"X-Voucherify-Signature": text("The HMAC-SHA256 over the body alone, in hex."),
	}}
}

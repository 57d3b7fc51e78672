package queues

import (
	"context"

	amqp "github.com/rabbitmq/amqp091-go"
)

// PublishBatch pipelines a batch on one channel; the package documentation has its contract.
// RabbitMQ can reject one message and accept the next, so this requires mayReorder.
func (r *rabbitSink) PublishBatch(ctx context.Context, batch []*Message, confirmed []bool, mayReorder bool) (err error) {
	if !mayReorder {
		return nil
	}
	defer context.AfterFunc(ctx, r.abort)()
	if r.batch != nil && cap(r.batch.returned) < len(batch) {
		if err := r.batch.Close(); err != nil {
			return err
		}
	}
	if r.batch == nil || r.batch.IsClosed() {
		if r.batch, err = r.channel(ctx, len(batch)); err != nil {
			return err
		}
	}
	confirms := make([]*amqp.DeferredConfirmation, 0, len(batch))
	for _, m := range batch {
		confirm, err := r.send(r.batch, m)
		if err != nil {
			break // the channel is closed; Publish reports the cause if it persists
		}
		confirms = append(confirms, confirm)
	}
	for _, confirm := range confirms {
		select {
		case <-confirm.Done():
		case <-r.paused.Done():
			return context.Cause(r.paused)
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	// The broker acknowledges an unroutable message too, after returning it.
	returned := map[string]bool{}
	for range len(r.batch.returned) {
		returned[(<-r.batch.returned).MessageId] = true
	}
	for i, confirm := range confirms {
		confirmed[i] = confirm.Acked() && !returned[batch[i].ID]
	}
	return context.Cause(r.paused)
}

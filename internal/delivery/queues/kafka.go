package queues

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/url"
	"sync"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"
)

// kafkaSink publishes to a topic. By the client's default, all in-sync replicas acknowledge each
// record.
type kafkaSink struct {
	client *kgo.Client
	topic  string
	// exclusive is write-locked to send a record in its own batch, and read-locked otherwise.
	exclusive sync.RWMutex
}

func openKafka(ctx context.Context, s *Settings, to *url.URL, dialer *net.Dialer) (Sink, error) {
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	client, _, err := loginKafka(ctx, s, to, dialer)
	if err != nil {
		return nil, err
	}
	k := &kafkaSink{client: client, topic: s.Subject}
	if err := k.findTopic(ctx); err != nil {
		k.Close()
		return nil, err
	}
	return k, nil
}

// loginKafka tries each SASL mechanism and returns the successful options for reuse.
func loginKafka(ctx context.Context, s *Settings, to *url.URL, dialer *net.Dialer) (*kgo.Client, []kgo.Opt, error) {
	mechanisms := [][]kgo.Opt{nil}
	if s.User != "" || s.Secret != "" {
		login := scram.Auth{User: s.User, Pass: s.Secret}
		mechanisms = [][]kgo.Opt{{kgo.SASL(login.AsSha512Mechanism())}, {kgo.SASL(login.AsSha256Mechanism())},
			{kgo.SASL(plain.Auth{User: s.User, Pass: s.Secret}.AsMechanism())}}
	}
	var failed error
	for _, mechanism := range mechanisms {
		client, err := connectKafka(ctx, to, dialer, mechanism)
		if err == nil {
			return client, mechanism, nil
		}
		if !errors.Is(failed, kerr.SaslAuthenticationFailed) { // keep the more informative error
			failed = err
		}
	}
	return nil, nil, fmt.Errorf("connect: %w", failed)
}

func connectKafka(ctx context.Context, to *url.URL, dialer *net.Dialer, options []kgo.Opt) (*kgo.Client, error) {
	dial := dialer.DialContext
	if to.Scheme == "kafkas" { // also verifies discovered brokers
		dial = (&tls.Dialer{NetDialer: dialer, Config: &tls.Config{MinVersion: tls.VersionTLS12}}).DialContext
	}
	client, err := kgo.NewClient(append(options, kgo.SeedBrokers(to.Host), kgo.Dialer(dial), kgo.ClientID("scrip"), kgo.DisableClientMetrics(),
		kgo.ProducerLinger(0), kgo.ProducerBatchCompression(kgo.NoCompression()))...) // compatible with every consumer
	if err != nil {
		return nil, err
	}
	if err := client.Ping(ctx); err != nil {
		client.Close()
		return nil, err
	}
	return client, nil
}

func (k *kafkaSink) findTopic(ctx context.Context) error {
	_, _, err := describeTopic(ctx, k.client, k.topic)
	return err
}

// describeTopic requests metadata directly, avoiding the client's retries for a missing topic.
func describeTopic(ctx context.Context, client *kgo.Client, name string) (topic *kmsg.MetadataResponseTopic, cluster string, err error) {
	topicRequest := kmsg.NewMetadataRequestTopic()
	topicRequest.Topic = &name
	request := kmsg.NewPtrMetadataRequest()
	request.Topics = []kmsg.MetadataRequestTopic{topicRequest}
	response, err := request.RequestWith(ctx, client)
	if err == nil && len(response.Topics) != 1 {
		err = kerr.UnknownTopicOrPartition
	}
	if err == nil {
		err = kerr.ErrorForCode(response.Topics[0].ErrorCode)
	}
	if err != nil {
		return nil, "", topicError(err, name)
	}
	if response.ClusterID != nil {
		cluster = *response.ClusterID
	}
	return &response.Topics[0], cluster, nil
}

func (k *kafkaSink) wrapError(err error) error { return topicError(err, k.topic) }

func topicError(err error, name string) error {
	if errors.Is(err, kerr.UnknownTopicOrPartition) {
		return fmt.Errorf("there is no topic %s: create it", name)
	}
	return err
}

func (k *kafkaSink) Publish(ctx context.Context, m *Message) error {
	k.exclusive.RLock()
	err := k.produce(ctx, m)
	k.exclusive.RUnlock()
	if !errors.Is(err, kerr.MessageTooLarge) {
		return k.wrapError(err)
	}
	// One oversized record fails its whole batch, so retry alone.
	k.exclusive.Lock()
	defer k.exclusive.Unlock()
	if err = k.produce(ctx, m); errors.Is(err, kerr.MessageTooLarge) {
		return &Refusal{fmt.Sprintf("%d bytes exceeds the queue's message size limit", len(m.Body))}
	}
	return k.wrapError(err)
}

// PublishBatch pipelines a batch; the package documentation has its contract. The client keeps
// producing after a record fails, so this requires mayReorder.
func (k *kafkaSink) PublishBatch(ctx context.Context, batch []*Message, confirmed []bool, mayReorder bool) error {
	if !mayReorder {
		return nil
	}
	results := make([]<-chan error, len(batch))
	for i, m := range batch {
		results[i] = k.send(ctx, m)
	}
	for i, result := range results {
		select {
		case err := <-result:
			confirmed[i] = err == nil
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}

// produce returns when ctx ends, although the client keeps waiting for the record's outcome.
func (k *kafkaSink) produce(ctx context.Context, m *Message) error {
	select {
	case err := <-k.send(ctx, m):
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// send lets the client timestamp the record. With the event's own time, a broker could reject a
// delayed or replayed record, or expire it on arrival.
func (k *kafkaSink) send(ctx context.Context, m *Message) <-chan error {
	done := make(chan error, 1)
	k.client.Produce(ctx, &kgo.Record{Topic: k.topic, Key: []byte(m.Key), Value: m.Body,
		Headers: []kgo.RecordHeader{{Key: "id", Value: []byte(m.ID)}, {Key: "type", Value: []byte(m.Type)}}},
		func(_ *kgo.Record, err error) { done <- err })
	return done
}

func (k *kafkaSink) Close() { k.client.Close() }

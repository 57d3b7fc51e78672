package engine

import (
	"github.com/scrip-engine/scrip/engine/internal/access"
	"github.com/scrip-engine/scrip/engine/internal/events"
	"github.com/scrip-engine/scrip/engine/internal/node"
)

// The types of Config's fields, and the errors of Open.

// Cluster configures clustering. Every node has all live data and accepts any request.
type Cluster = node.Cluster

// BackupConfig configures continuous backup.
type BackupConfig = node.BackupConfig

// Bucket configures S3-compatible storage. Empty fields default to AWS_ENDPOINT_URL_S3,
// AWS_ENDPOINT_URL, AWS_REGION and AWS_DEFAULT_REGION. Credentials come from AWS_ACCESS_KEY_ID
// and AWS_SECRET_ACCESS_KEY, from AWS_PROFILE in AWS_SHARED_CREDENTIALS_FILE, or from
// AWS_WEB_IDENTITY_TOKEN_FILE and AWS_ROLE_ARN.
type Bucket = node.Bucket

// ArchiveConfig bounds the disk space of a node's archive. The zero value keeps all of it on that disk.
type ArchiveConfig = node.ArchiveConfig

// Mailer delivers emails to a mail server. *mails.SMTP implements it.
type Mailer = access.Mailer

// WebhookSender delivers webhooks. *webhooks.Sender implements it.
type WebhookSender = events.WebhookSender

// QueueOpener validates the addresses of sinks and sources, and connects to them.
type QueueOpener = events.QueueOpener

// ErrMember means that a cluster member's directory was opened standalone. The message names its
// peers.
var ErrMember = node.ErrMember

// ErrNotMounted means that the data directory is empty but its backup destination is not.
var ErrNotMounted = node.ErrNotMounted

// ErrUnfinishedRestore means that a restore into the directory is running or was interrupted.
var ErrUnfinishedRestore = node.ErrUnfinishedRestore

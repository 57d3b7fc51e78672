package engine

import (
	"github.com/scrip-engine/scrip/engine/internal/access"
	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/bulk"
	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/publications"
	"github.com/scrip-engine/scrip/engine/internal/redemption"
	"github.com/scrip-engine/scrip/engine/internal/reports"
)

// AuditQuery filters the audit log. Empty fields match everything.
type AuditQuery = access.AuditQuery

// Entry holds the credentials that a browser stores after sign-in.
type Entry = access.Entry

// Identity is a user authenticated by an identity provider.
type Identity = access.Identity

// Shopper holds the client details of a public key request.
type Shopper = access.Shopper

// Visitor describes the client of a sign-in attempt.
type Visitor = access.Visitor

// Credentials are an app id and its token.
type Credentials = bootstrap.Credentials

// TokenCharsMin is the minimum length of a user-supplied token. Authentication attempts are not
// limited, so it must be unguessable.
const TokenCharsMin = bootstrap.TokenCharsMin

const FormatCSV = bulk.FormatCSV

const FormatJSON = bulk.FormatJSON

// ImportFormat is FormatCSV or FormatJSON.
type ImportFormat = bulk.ImportFormat

// AssignmentQuery filters validation rule assignments. Empty fields match everything.
type AssignmentQuery = campaigns.AssignmentQuery

// TierQuery filters promotion tiers. Empty fields match everything.
type TierQuery = campaigns.TierQuery

// CampaignQuery filters campaigns.
type CampaignQuery = lists.CampaignQuery

// CustomerQuery filters customers.
type CustomerQuery = lists.CustomerQuery

// OrderQuery filters orders.
type OrderQuery = lists.OrderQuery

// Page selects a page of a list.
type Page = lists.Page

// RedemptionQuery filters redemptions. Empty fields match everything.
type RedemptionQuery = lists.RedemptionQuery

// VoucherQuery filters vouchers.
type VoucherQuery = lists.VoucherQuery

// BackupGroup is one group of a backup.
type BackupGroup = node.BackupGroup

// BackupHistory is the history of a shard in a backup.
type BackupHistory = node.BackupHistory

// BackupInfo describes a backup or restore point.
type BackupInfo = node.BackupInfo

// BackupProblem describes a missing or corrupt backup file.
type BackupProblem = node.BackupProblem

// BackupReport is the result of VerifyBackup.
type BackupReport = node.BackupReport

// BackupSpan is a time range available for point-in-time restore.
type BackupSpan = node.BackupSpan

// ClockStatus reports the health of the node's clock.
type ClockStatus = node.ClockStatus

// ClusterBudget sets every node's memory budget to Bytes.
const ClusterBudget = node.ClusterBudget

// ClusterChange is an operator's request to ChangeCluster.
type ClusterChange = node.ClusterChange

// ClusterCopy describes a snapshot or history transfer.
type ClusterCopy = node.ClusterCopy

// ClusterCopyRate limits each node's transfers to Bytes per second.
const ClusterCopyRate = node.ClusterCopyRate

// ClusterDrain stops Node from leading groups and serving requests.
const ClusterDrain = node.ClusterDrain

// ClusterFinalize activates the newest formats that all nodes support.
const ClusterFinalize = node.ClusterFinalize

// ClusterGroup is a replicated group: the catalog or a shard.
type ClusterGroup = node.ClusterGroup

// ClusterJoin returns a drained Node to service.
const ClusterJoin = node.ClusterJoin

// ClusterNode describes a node. The fields after Reached are self-reported and valid only if it
// is true.
type ClusterNode = node.ClusterNode

// ClusterRemove removes Node from the cluster.
const ClusterRemove = node.ClusterRemove

// ClusterReplace adds New and then removes Node.
const ClusterReplace = node.ClusterReplace

// ClusterStatus describes all nodes and groups.
type ClusterStatus = node.ClusterStatus

// ClusterTransfer makes Node the leader of every group.
const ClusterTransfer = node.ClusterTransfer

// ErrBackupBroken means that backup files are missing or corrupt.
var ErrBackupBroken = node.ErrBackupBroken

// GroupDigests compares a group's state across nodes.
type GroupDigests = node.GroupDigests

// GroupReplica describes one node's replica of a group.
type GroupReplica = node.GroupReplica

// KeptBackup reports the progress of the continuous backup.
type KeptBackup = node.KeptBackup

// NodeDigest is one node's state checksum.
type NodeDigest = node.NodeDigest

// NodeDrained means that the node votes, but neither leads nor serves requests.
const NodeDrained = node.NodeDrained

// NodeDraining means that a node being drained still leads a group.
const NodeDraining = node.NodeDraining

// NodeJoining means that the node is not yet a voter in every group.
const NodeJoining = node.NodeJoining

const NodeLeaving = node.NodeLeaving

const NodeMember = node.NodeMember

// NodeNoVote means that the node is a non-voting member. See ClusterNode.NoVote.
const NodeNoVote = node.NodeNoVote

// ReplicasCompared is the result of a replica consistency check.
type ReplicasCompared = node.ReplicasCompared

// WaitingNode is a node whose join request was rejected.
type WaitingNode = node.WaitingNode

// ArchiveStatus describes where a node reads its archive. The four sizes add up to that of the archive.
type ArchiveStatus = node.ArchiveStatus

// ActivityQuery filters a customer's activity.
type ActivityQuery = publications.ActivityQuery

// PublicationQuery filters code assignments. Empty fields match everything.
type PublicationQuery = publications.PublicationQuery

// WalletQuery filters the codes of a customer.
type WalletQuery = publications.WalletQuery

// BeyondLimitQuery filters the list of over-limit sales.
type BeyondLimitQuery = redemption.BeyondLimitQuery

// Wave is a set of requests that arrived together. It must be ended.
type Wave = redemption.Wave

// LiabilityQuery selects a gift card liability report. An empty Campaign means the whole
// project.
type LiabilityQuery = reports.LiabilityQuery

// OverviewQuery selects a page of the campaign overview. Empty fields match everything.
type OverviewQuery = reports.OverviewQuery

// OwedCardsQuery selects the gift cards that had a balance at a given time.
type OwedCardsQuery = reports.OwedCardsQuery

// RefusalCountQuery filters decline counts. Empty fields match everything.
type RefusalCountQuery = reports.RefusalCountQuery

// RefusalQuery filters recent declines. Empty fields match everything.
type RefusalQuery = reports.RefusalQuery

// ReportQuery selects the dates From through To, such as 2027-01-31, in the project's time zone. To
// defaults to today, and From to a span of 30 days.
type ReportQuery = reports.ReportQuery

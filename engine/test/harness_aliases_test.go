package test

import (
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/engine/internal/access"
	"github.com/scrip-engine/scrip/engine/internal/bulk"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/jobs"
)

// Short names for common types and values.

type (
	Answered          = engine.Answered
	Ask               = engine.Ask
	AssignmentQuery   = queries.AssignmentQuery
	AuditQuery        = queries.AuditQuery
	BackupConfig      = engine.BackupConfig
	BackupInfo        = opsapi.BackupInfo
	Bucket            = engine.Bucket
	Call              = engine.Call
	Caller            = engine.Caller
	CampaignQuery     = queries.CampaignQuery
	CapacityQuestion  = engine.CapacityQuestion
	Cluster           = engine.Cluster
	ClusterChange     = opsapi.ClusterChange
	ClusterGroup      = opsapi.ClusterGroup
	ClusterNode       = opsapi.ClusterNode
	ClusterStatus     = opsapi.ClusterStatus
	Config            = engine.Config
	CustomerQuery     = queries.CustomerQuery
	ExportFile        = bulk.ExportFile
	Identity          = auth.Identity
	ImportRequest     = engine.ImportRequest
	KeptBackup        = opsapi.KeptBackup
	KnownCredits      = engine.KnownCredits
	KnownRedemption   = engine.KnownRedemption
	LiabilityQuery    = queries.LiabilityQuery
	Mail              = access.Mail
	OrderQuery        = queries.OrderQuery
	OwedCardsQuery    = queries.OwedCardsQuery
	Page              = queries.Page
	PublicationQuery  = queries.PublicationQuery
	RedemptionQuery   = queries.RedemptionQuery
	RefusalCountQuery = queries.RefusalCountQuery
	RefusalQuery      = queries.RefusalQuery
	Repeat            = engine.Repeat
	ReportQuery       = queries.ReportQuery
	ArchiveConfig     = engine.ArchiveConfig
	RestoreConfig     = engine.RestoreConfig
	Shopper           = auth.Shopper
	Visitor           = auth.Visitor
	VoucherQuery      = queries.VoucherQuery
	WalletQuery       = queries.WalletQuery
)

const (
	ClusterBudget   = opsapi.ClusterBudget
	ClusterDrain    = opsapi.ClusterDrain
	ClusterFinalize = opsapi.ClusterFinalize
	ClusterJoin     = opsapi.ClusterJoin
	ClusterRemove   = opsapi.ClusterRemove
	ClusterReplace  = opsapi.ClusterReplace
	ClusterTransfer = opsapi.ClusterTransfer
	FormatCSV       = jobs.FormatCSV
	FormatJSON      = jobs.FormatJSON
	NodeDrained     = opsapi.NodeDrained
	NodeMember      = opsapi.NodeMember
	NodeNoVote      = opsapi.NodeNoVote
	RoleAdmin       = engine.RoleAdmin
	RoleCheckout    = engine.RoleCheckout
	RoleUser        = engine.RoleUser
	RoleViewer      = engine.RoleViewer
)

var (
	BackupSpans    = engine.BackupSpans
	Capacity       = engine.Capacity
	ErrMember      = engine.ErrMember
	ErrNotMounted  = engine.ErrNotMounted
	ErrPaidNothing = engine.ErrPaidNothing
	ErrPanic       = engine.ErrPanic
	OpenKeyring    = engine.OpenKeyring
	RestoreTo      = engine.RestoreTo
	VerifyBackup   = engine.VerifyBackup
)

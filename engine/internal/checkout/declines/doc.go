// Package declines describes the verdicts of package pricing: errors for programs, requirements and
// explanations for staff, and messages and terms for shoppers.
package declines

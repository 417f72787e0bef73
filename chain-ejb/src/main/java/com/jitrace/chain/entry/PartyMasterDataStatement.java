package com.jitrace.chain.entry;

/** A statement of a party about its own products, lots, partners, authorisations, codes, keys or documents. */
public sealed interface PartyMasterDataStatement extends Statement
        permits ProductStatement,
                LotStatement,
                AuthoriseStatement,
                RevokeAuthorisationStatement,
                IssueCodesStatement,
                KeyVetoStatement,
                AdmitStatement,
                DocumentCommitmentStatement,
                OwnKeyChangeStatement,
                CountersignStatement {}

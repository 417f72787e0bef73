package com.jitrace.chain.entry;

/** A statement of a party about its own products, lots, partners, authorisations, codes, keys or documents. */
public sealed interface DeclarationStatement extends Statement
        permits ProductStatement,
                LotStatement,
                AuthoriseStatement,
                RevokeStatement,
                IssueCodesStatement,
                KeyVetoStatement,
                AdmitStatement,
                NoteStatement,
                OwnKeyChangeStatement,
                CountersignStatement {}

/**
 * The texts of pages and answers in every language of the product; has no markup and no rules.
 *
 * <p>page | REST → <b>text</b>
 *
 * <p>User interface texts are in {@code tenant-web/domain/src/main/resources/com/jitrace/app/text/}. Each area has one
 * file in English and one in Chinese. Texts for consumers are also in one file for each other language, under
 * {@code languages/}. {@code LanguagesTest} fails if one of them lacks a text.
 */
@NullMarked
package com.jitrace.app.text;

import org.jspecify.annotations.NullMarked;

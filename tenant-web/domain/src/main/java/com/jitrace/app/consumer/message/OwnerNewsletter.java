package com.jitrace.app.consumer.message;

/**
 * A message of a brand to the owners who chose to get its news.
 *
 * @param recipients the phones and mail addresses for which it was queued
 */
public record OwnerNewsletter(String id, String title, String text, int recipients, long sentAt) {}

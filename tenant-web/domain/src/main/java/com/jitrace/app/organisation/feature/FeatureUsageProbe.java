package com.jitrace.app.organisation.feature;

/**
 * A sign that an organisation uses a feature. The package that owns the table produces it as a bean.
 *
 * @param rows a query on the organisation's database; it must find its first row at once, because each console page asks
 */
public record FeatureUsageProbe(OptionalBrandFeature feature, String rows) {}

@param java.util.List<com.jitrace.app.web.publicpage.ItemPage.Fact> facts
<dl>@for(var fact : facts)<div><dt>${fact.label()}</dt><dd><bdi>${fact.value()}</bdi></dd></div>@endfor</dl>

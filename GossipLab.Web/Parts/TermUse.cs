using GossipLab.Views.Texts;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Parts;

/// <summary>
/// Tracks which glossary terms are linked on the visitor's page, so that each term is linked only where it is first
/// used. Navigation to another page resets the links.
/// </summary>
/// <param name="navigation">Provides the address of the current page.</param>
public sealed class TermUse(NavigationManager navigation)
{
    private readonly Dictionary<string, object> _claims = [];
    private string _page = "";

    /// <summary>Returns whether a text may link a term.</summary>
    /// <param name="term">The term.</param>
    /// <param name="text">The component that shows the text. Repeated calls give the same result.</param>
    public bool IsFirst(GlossaryTerm term, object text)
    {
        ArgumentNullException.ThrowIfNull(term);
        var page = new Uri(navigation.Uri).AbsolutePath;
        if (page != _page)
        {
            _page = page;
            _claims.Clear();
        }

        return _claims.TryAdd(term.Word, text) || _claims[term.Word] == text;
    }

    /// <summary>Releases the terms of a removed text, so that other texts can link them.</summary>
    public void Release(object text)
    {
        foreach (var word in _claims.Where(claim => claim.Value == text).Select(claim => claim.Key).ToList())
        {
            _claims.Remove(word);
        }
    }
}
